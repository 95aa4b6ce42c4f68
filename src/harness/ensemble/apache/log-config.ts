/**
 * Logging configuration of Apache ZooKeeper servers: to stdout, which is redirected to a file, with one line per entry
 * and timestamps that zktune can parse. Depending on the version, ZooKeeper logs through one of three libraries, each
 * with its own configuration.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'

const TIME = "yyyy-MM-dd'T'HH:mm:ss.SSSZ"

/** For versions 3.8 and later. */
export const LOGBACK = {
  file: 'logback.xml',
  text: `<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%date{${TIME}} %-5level [%thread:%logger{0}] %message%n</pattern></encoder>
  </appender>
  <root level="INFO"><appender-ref ref="out"/></root>
</configuration>
`,
} as const

/** For versions 3.5 to 3.7, and for reload4j, the successor of log4j. */
const LOG4J = {
  file: 'log4j.properties',
  text: `log4j.rootLogger=INFO, out
log4j.appender.out=org.apache.log4j.ConsoleAppender
log4j.appender.out.layout=org.apache.log4j.PatternLayout
log4j.appender.out.layout.ConversionPattern=%d{${TIME}} %-5p [%t:%c{1}] %m%n
`,
} as const

/** Properties that select the files in the working folder, whatever the class path has. */
export const LOG_FILES = {
  'logback.configurationFile': `file:${LOGBACK.file}`,
  'log4j.configuration': `file:${LOG4J.file}`,
}

/** For the class path of Debian's package. This library is configured with JVM properties only. */
export const SIMPLE_LOGGER: Readonly<Record<string, string>> = {
  'org.slf4j.simpleLogger.logFile': 'System.out',
  'org.slf4j.simpleLogger.showDateTime': 'true',
  'org.slf4j.simpleLogger.dateTimeFormat': TIME,
  'org.slf4j.simpleLogger.showShortLogName': 'true',
}

/** @param folder the first one of the class path */
export function writeLogConfig(folder: string): void {
  for (const { file, text } of [LOGBACK, LOG4J]) writeFileSync(join(folder, file), text)
}
