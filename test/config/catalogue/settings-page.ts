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

This page lists which server settings of ZooKeeper the [built-in engine](../built-in-engine.md) supports. \`zktune explain KEY\` prints the
purpose, default, risks and rollout steps of a setting, and what the built-in engine does with it.

A key marked † works in \`zoo.cfg\` with the built-in engine only. Apache reads it as a JVM property.
`

const IGNORED = `
## Ignored settings

The built-in engine ignores these settings, and every result says so if your configuration contains one. They do take effect with
\`--engine apache\`.
`

/** docs/reference/settings.md, from the support data and the catalogue. */
export function settingsPage(): string {
  const all = SETTING_SUPPORT.toSorted(byKey)
  const supported = all.filter(({ kind }) => kind === 'honoured')
  const sections = Object.entries(SECTIONS).map(([section, title]) => {
    const own = supported.filter(({ key }) => sectionOf(key) === section)
    return `\n## ${title}\n\n${section === 'zktune' ? tableOf(own) : `${own.map(markedKey).join(', ')}\n`}`
  })
  return [
    INTRODUCTION,
    ...sections,
    `\n## Different defaults\n\n${defaultsTable(supported.map(({ key }) => knobOf(key)))}`,
    `\n## Refused settings\n\n${tableOf(all.filter(({ key }) => REFUSED.has(key)))}`,
    `${IGNORED}\n${all
      .filter(isIgnored)
      .map(({ key }) => `\`${key}\``)
      .join(', ')}\n`,
  ].join('')
}

function isIgnored({ key, kind }: KeyedSupport): boolean {
  return kind !== 'honoured' && !REFUSED.has(key)
}

function sectionOf(key: string): Section {
  const isTls = /^ssl\./.test(key)
  return SECTION_OF_KEY[key] ?? (isTls ? 'tls' : SECTION_OF_GROUP[knobOf(key).group])
}

function markedKey({ key }: KeyedSupport): string {
  return `\`${key}\`${knobOf(key).inZooCfg === false ? '†' : ''}`
}

function tableOf(settings: readonly KeyedSupport[]): string {
  const rows = settings.map(
    (support) => `| \`${support.key}\` | ${valueText(knobOf(support.key).default)} | ${cell(textOf(support))} |\n`,
  )
  return `| setting | default | effect |\n|---|---|---|\n${rows.join('')}`
}

function defaultsTable(knobs: readonly Knob[]): string {
  const rows = knobs
    .filter(({ engineDefault }) => engineDefault !== undefined)
    .map((knob) => `| \`${knob.key}\` | ${valueText(knob.engineDefault)} | ${valueText(knob.default)} |\n`)
  return `| setting | built-in engine | Apache |\n|---|---|---|\n${rows.join('')}`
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

function byKey(one: KeyedSupport, other: KeyedSupport): number {
  return one.key.toLowerCase() < other.key.toLowerCase() ? -1 : 1
}

function knobOf(key: string): Knob {
  const knob = findKnob(key)
  if (knob === null) throw new Error(`${key} is not in the catalogue`)
  return knob
}
