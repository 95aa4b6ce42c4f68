import { allKnobs, findKnob, ownKnobs } from '../../../src/config/catalogue/catalogue.ts'
import type { Knob, KnobGroup } from '../../../src/config/catalogue/knob.ts'
import type { SettingSupport } from '../../../src/config/catalogue/setting-support.ts'

type KeyedSupport = SettingSupport & { readonly key: string }

const SETTING_SUPPORT: readonly KeyedSupport[] = [...allKnobs(), ...ownKnobs()].map(({ key, builtin }) => ({
  key,
  ...builtin,
}))

/** The sections of the page, in their order. */
const SECTIONS = {
  'transaction-log': 'Transaction log',
  snapshots: 'Snapshots and catching up',
  ensemble: 'Ensemble',
  sessions: 'Sessions and znodes',
  connections: 'Client connections',
  limits: 'Limits and throttling',
  access: 'Authentication and access control',
  tls: 'TLS',
  admin: 'Four-letter words, AdminServer and audit log',
  metrics: 'Metrics and reports',
  zktune: 'Settings of the built-in engine',
} as const
type Section = keyof typeof SECTIONS

const SECTION_OF_GROUP: Readonly<Record<KnobGroup, Section>> = {
  admin: 'admin',
  'client-side': 'connections',
  cluster: 'ensemble',
  experimental: 'sessions',
  jvm: 'limits',
  metrics: 'metrics',
  network: 'connections',
  security: 'access',
  session: 'sessions',
  snapshot: 'snapshots',
  storage: 'transaction-log',
  threads: 'limits',
  throttling: 'limits',
  watch: 'sessions',
  zktune: 'zktune',
}

/** Settings that readers look for in another section than that of their group. */
const SECTION_OF_KEY: Readonly<Record<string, Section>> = {
  'readonlymode.enabled': 'ensemble',
  'snapshot.trust.empty': 'snapshots',
  'autopurge.purgeInterval': 'snapshots',
  'autopurge.snapRetainCount': 'snapshots',
  'client.certReload': 'tls',
  'client.portUnification': 'tls',
  secureClientPort: 'tls',
  secureClientPortAddress: 'tls',
  'netty.server.outstandingHandshake.limit': 'tls',
  maxClientCnxns: 'limits',
  maxCnxns: 'limits',
  'jute.maxbuffer': 'limits',
}

/** Not supported, but not ignored: a server with a TLS port refuses to start with them. */
const REFUSED = new Set(['ssl.crl', 'ssl.ocsp'])

const INTRODUCTION = `# Settings

This page lists every server setting of ZooKeeper, and what zktune's own server, the built-in engine, does with it. Keys and units are
those of Apache ZooKeeper's \`zoo.cfg\`. \`zktune explain KEY\` prints the trade-offs and risks of one setting.

`

const AFTER_CONTENTS = `
A key marked † works in \`zoo.cfg\` with the built-in engine only. Apache reads it as a JVM property.

This page is generated from \`src/config/catalogue/settings\`: \`npx vitest run test/config/catalogue/verdicts -u\`.
`

const IGNORED = 'Ignored settings'
const IGNORED_TEXT = `
zktune's own server, the built-in engine, ignores these settings. If a configuration contains one, zktune says so when it starts that
server, and in every report. The settings do take effect if you measure Apache ZooKeeper with \`--engine apache\`.

| setting | why |
|---|---|
`

/** docs/reference/settings.md, from the support data and the catalogue. */
export function settingsPage(): string {
  const active = SETTING_SUPPORT.filter((support) => !isIgnored(support))
  const sections = Object.entries(SECTIONS).map(([section, title]) => {
    const rows = active.filter(({ key }) => sectionOf(key) === section).sort(byKey)
    return `\n## ${title}\n\n| setting | values | default | effect in zktune's own server |\n|---|---|---|---|\n${rows.map(activeRow).join('')}`
  })
  const ignored = SETTING_SUPPORT.filter(isIgnored).sort(byKey)
  const contents = [...Object.values(SECTIONS), IGNORED].map((title) => `- [${title}](#${anchorOf(title)})\n`)
  return [
    INTRODUCTION,
    ...contents,
    AFTER_CONTENTS,
    ...sections,
    `\n## ${IGNORED}\n${IGNORED_TEXT}`,
    ...[...new Set(ignored.map(textOf))].map((reason) => {
      const keys = ignored.filter((support) => textOf(support) === reason).map(({ key }) => `\`${key}\``)
      return `| ${keys.join(', ')} | ${cell(reason)} |\n`
    }),
  ].join('')
}

function isIgnored({ key, kind }: KeyedSupport): boolean {
  return kind !== 'honoured' && !REFUSED.has(key)
}

function sectionOf(key: string): Section {
  const isTls = /^ssl\./.test(key)
  return SECTION_OF_KEY[key] ?? (isTls ? 'tls' : SECTION_OF_GROUP[knobOf(key).group])
}

function activeRow(support: KeyedSupport): string {
  const knob = knobOf(support.key)
  const mark = knob.inZooCfg === false ? ' †' : ''
  return `| \`${support.key}\`${mark} | ${valuesText(knob)} | ${defaultText(knob)} | ${cell(textOf(support))} |\n`
}

function valuesText({ unit, words, type }: Knob): string {
  if (words !== undefined) return words.map((word) => (word === '' ? 'empty' : `\`${word}\``)).join(', ')
  if (type === 'bool') return '`true`, `false`'
  return unit ?? ''
}

/** The default of the built-in engine, and Apache's if it differs. */
function defaultText({ default: fallback, engineDefault }: Knob): string {
  const apache = valueText(fallback)
  return engineDefault === undefined ? apache : `${valueText(engineDefault)} (Apache: ${apache})`
}

function valueText(value: Knob['default']): string {
  if (value === undefined) return ''
  if (value === '') return 'empty'
  const text = String(value)
  return text.includes(' ') ? text : `\`${text}\``
}

function textOf(support: KeyedSupport): string {
  switch (support.kind) {
    case 'honoured':
      return support.how
    case 'not-applicable':
      return support.reason
    case 'not-yet':
      return support.instead
  }
}

function cell(text: string): string {
  return text.replaceAll('|', '\\|')
}

/** The anchor that GitHub gives a heading. */
function anchorOf(title: string): string {
  return title
    .toLowerCase()
    .replaceAll(/[^a-z0-9 -]/g, '')
    .replaceAll(' ', '-')
}

function byKey(one: KeyedSupport, other: KeyedSupport): number {
  return one.key.toLowerCase() < other.key.toLowerCase() ? -1 : 1
}

function knobOf(key: string): Knob {
  const knob = findKnob(key)
  if (knob === null) throw new Error(`${key} is not in the catalogue`)
  return knob
}
