/** Options with which only some releases of Java start. The tests start each of `TESTED_JAVAS` with them. */

export const TESTED_JAVAS: readonly number[] = [8, 11, 17, 21, 25]

const ACCEPTED_BY: readonly (readonly [option: RegExp, javas: readonly number[]])[] = [
  [/^-XX:[+-](UseParNewGC|PrintGC(Date|Time)Stamps|UseGCLogFileRotation|PrintTenuringDistribution)$/, [8]],
  [/^-XX:[+-](PrintGCApplication(Stopped|Concurrent)Time|PrintHeapAtGC|UseCGroupMemoryLimitForHeap)$/, [8]],
  [/^-XX:(NumberOfGCLogFiles|GCLogFileSize)=|^-d64$/, [8]],
  [
    /^-XX:[+-](UseConcMarkSweepGC|UseCMSInitiatingOccupancyOnly|CMSParallelRemarkEnabled|CMSClassUnloadingEnabled)$/,
    [8, 11],
  ],
  [
    /^-XX:[+-](CMSScavengeBeforeRemark|AggressiveOpts|UseParallelOldGC)$|^-XX:(CMSInitiatingOccupancyFraction|(Max)?PermSize)=/,
    [8, 11],
  ],
  [/^-XX:[+-]UseBiasedLocking$/, [8, 11, 17]],
  [/^-Xlog(:|$)|^--add-(opens|exports)/, [11, 17, 21, 25]],
  [/^-XX:[+-]ZGenerational$/, [21, 25]],
]

/** @returns those of `TESTED_JAVAS` that start with the option; null if zktune knows of no difference */
export function javasAccepting(option: string): readonly number[] | null {
  return ACCEPTED_BY.find(([pattern]) => pattern.test(option))?.[1] ?? null
}

/** @param name a tag such as `3.9-jre-17`, or a path such as `/usr/lib/jvm/java-1.8.0` @returns one of `TESTED_JAVAS`, or null */
export function javaNamedIn(name: string): number | null {
  // Ambari installs Java in /usr/jdk64/jdk1.8.0_112, so the first number need not be a release.
  const named = [...name.matchAll(/(?:jre|jdk|java|temurin|corretto|zulu)[-_]?(?:1\.)?(\d+)/gi)]
  return named.map(([, major]) => Number(major)).find((major) => TESTED_JAVAS.some((each) => each === major)) ?? null
}
