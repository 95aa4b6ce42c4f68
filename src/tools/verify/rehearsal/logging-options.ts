/** Everyday JVM options for logs and dumps. Test servers get them with files in their own folder. */

const UNCHANGED = [
  /^-verbose:gc$/,
  /^-XX:[+-](PrintGC|PrintGCDetails|PrintCommandLineFlags|HeapDumpOnOutOfMemoryError|PerfDisableSharedMem)$/,
  /^-Xlog:(async|disable)$/,
  /^-Duser\.timezone=[\w/+-]+$/,
]
const WITH_FILE = /^(-Xloggc:|-XX:HeapDumpPath=|-XX:ErrorFile=)./
/** Selection, output, and then decorators and options of the output. */
const UNIFIED = /^(-Xlog:[\w*+=,]*)(?::(?:(?:file=)?"[^"]*"|[^:]*)((?::[\w=,]*){0,2}))?$/

/** @returns the option for a test server; null: it is none of these */
export function loggingOption(text: string): string | null {
  if (UNCHANGED.some((pattern) => pattern.test(text))) return text
  const [, name] = WITH_FILE.exec(text) ?? []
  if (name !== undefined) return `${name}${name.replaceAll(/\W/g, '')}.out`
  const [, selection, rest = ''] = UNIFIED.exec(text) ?? []
  return selection === undefined ? null : `${selection}:file=Xlog.out${rest}`
}

/** Java does not start if the folder of this file is missing. */
export function namesLogFile(text: string): boolean {
  return /^-Xlog(gc)?:.*\//.test(text)
}
