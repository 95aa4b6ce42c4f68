/** Recognises files that a configuration management tool writes, and would write again after an edit by hand. */

export interface FileGenerator {
  readonly tool: 'Chef' | 'Puppet' | 'Ansible' | 'Salt' | 'Ambari' | 'Cloudera Manager'
  /** False if only typical values point to the tool, and no comment or path. */
  readonly isCertain: boolean
}

const COMMENT = /^[ \t]*(?:#|!|;|\/\/).*|<!--[^]*?-->/gm
const IS_GENERATED =
  /generated|managed|maintained|controlled|created|written|deployed|provisioned|dropped off|do not (edit|modify)/i
const NAMED: readonly (readonly [FileGenerator['tool'], RegExp])[] = [
  ['Chef', /\bchef\b/i],
  ['Puppet', /\bpuppet\b/i],
  ['Ansible', /\bansible\b/i],
  ['Salt', /\bby salt(stack)?\b/i],
  ['Ambari', /\bambari\b/i],
  ['Cloudera Manager', /\bcloudera (manager|scm)\b/i],
]
/** Ambari and Cloudera Manager write no comment into these files, but their default folders and ports are unusual. */
const TYPICAL: readonly (readonly [FileGenerator['tool'], RegExp])[] = [
  [
    'Ambari',
    /^[^#\n]*(\/usr\/(hdp|hdf|odp)\/|\/usr\/bigtop\/current\/|\/usr\/jdk64\/|\/ambari-)|^dataDir=\/hadoop\/zookeeper\s*$/m,
  ],
  ['Cloudera Manager', /^[^#\n]*(\/opt\/cloudera\/|\/cloudera-scm-agent\/)/m],
  // Guides use these ports too, but not together with this folder for the log.
  ['Cloudera Manager', /^(?=[^]*\nserver\.\d+=\S+:3181:4181\b)(?=[^]*\ndataLogDir=\/var\/lib\/zookeeper\s)/],
]

/** @param texts the content of each file, by its path */
export function generatorOf(texts: ReadonlyMap<string, string>): FileGenerator | null {
  if ([...texts.keys()].some((path) => path.includes('/cloudera-scm-agent/process/')))
    return { tool: 'Cloudera Manager', isCertain: true }
  const all = [...texts.values()]
  const comments = all
    .flatMap((text) => text.replace(/^\xef\xbb\xbf/, '').match(COMMENT) ?? [])
    .filter((comment) => IS_GENERATED.test(comment))
  const [named] = NAMED.find(([, pattern]) => comments.some((comment) => pattern.test(comment))) ?? []
  if (named !== undefined) return { tool: named, isCertain: true }
  const [typical] = TYPICAL.find(([, pattern]) => all.some((text) => pattern.test(text))) ?? []
  return typical === undefined ? null : { tool: typical, isCertain: false }
}
