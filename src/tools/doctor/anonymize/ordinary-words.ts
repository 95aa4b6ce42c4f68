/** Tells the words that any ZooKeeper could log from those that belong to the user. */
import { allKnobs, findKnob } from '../../../config/catalogue/catalogue.ts'
import { RULE_TEXTS } from '../../../advice/lint/rule-texts.ts'
import { MESSAGES, SIGNALS } from '../../../config/signals/log-signals.ts'
import { METRICS, PERIODS } from '../../../config/signals/metric-signals.ts'
import { WORD_LIST } from './word-list.ts'

/** Letters and digits, with the dots, hyphens and @ between them. */
export const TOKEN = /[\p{L}\p{M}\p{N}_$]+(?:[.@-]+[\p{L}\p{M}\p{N}_$]+)*/gu

const WORD = /\p{Lu}+(?!\p{Ll})|\p{Lu}?[\p{Ll}\p{M}]+|\p{L}+/gu
const FIGURE = /^(?:0x[\da-f]+|[\d.-]+(?:ms|s|[kKmMgG]i?B?|E\d+)?|(?:log|snapshot)\.[\da-f]+|[\d-]+T\d\d|v\d)$/
const WITH_DIGITS =
  /^(?:[Xx]\.?509\w*|[Ll]og4j|DIGEST-MD5|(?:TLS|SSL)v[\d.]+|[Kk]rb5(?:\.conf|LoginModule)?|G1|IPv[46]|PKCS12|version-2|(?:ZOOKEEPER|CVE)-[\d-]+)$/
const FILE_NAME = /^(?:zoo(?:_sample)?\.cfg|java\.env|zk[A-Z][a-z]+\.sh|docker-entrypoint\.sh|n\.sid)$/
/** Other dotted words in lower case are taken for hosts. */
const QUALIFIED = /^(?:-?D)?(?:org\.apache|java|javax|jdk|sun|com\.sun|io\.netty|zookeeper|jute|jvm|server|kazoo)\./

const WORDS = new Set(
  [
    WORD_LIST,
    ...Object.values(SIGNALS).map(({ meaning }) => meaning),
    ...MESSAGES.map(({ text }) => text),
    ...METRICS.map(({ name }) => name),
    ...Object.values(PERIODS),
    ...allKnobs().map(({ key }) => key),
    ...RULE_TEXTS.map(({ id }) => id),
  ].flatMap(wordsIn),
)

function wordsIn(text: string): string[] {
  return (text.match(WORD) ?? []).map((word) => word.toLowerCase())
}

export function isOrdinary(token: string): boolean {
  if (FIGURE.test(token) || WITH_DIGITS.test(token) || FILE_NAME.test(token) || findKnob(token) !== null) return true
  if (/^(?:server\.\d+|-?Xm[xs]\d+[kmgKMG]?)$/.test(token)) return true
  const isHostLike = /\.\p{Ll}|^\P{Ll}+\.\P{Ll}+$/u.test(token) && !QUALIFIED.test(token)
  if (isHostLike || /[\d@]/.test(token)) return false
  return wordsIn(token).every((word) => WORDS.has(word) || /^[a-z]$/.test(word))
}
