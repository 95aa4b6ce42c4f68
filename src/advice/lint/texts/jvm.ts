/** The texts of the rules in `checks-jvm.ts`. */
import * as fix from '../fix-class.ts'
import type { RuleText } from '../lint-rule.ts'

export const JVM_RULES = [
  {
    id: 'shell-file-format',
    severity: 'error',
    enforcement: 'jvm-refusal',
    when: 'a shell file such as java.env has CR LF line ends or a byte order mark, or is saved as UTF-16',
    why: 'The shell passes the carriage return on to Java, as a part of the last option in the line.',
    mend: 'Save the file as UTF-8 without BOM, with LF line ends.',
    rollout: (site, ...rest) => (site.severity === 'warning' ? fix.LOST_OPTION : fix.ROLLING)(site, ...rest),
    source: 'bin/zkEnv.sh, tried with bash 5.2 and OpenJDK 17',
  },
  {
    id: 'jvm-option-without-effect',
    severity: 'warning',
    enforcement: 'silent',
    when: 'a -D option for ZooKeeper is unknown, has the wrong letter case or prefix, or names a setting that Apache reads only from zoo.cfg',
    why: 'Java accepts every -D option, so the setting keeps its default.',
    mend: 'Correct or delete the option.',
    rollout: fix.TAKES_EFFECT,
    source: 'getProperty call sites',
  },
  {
    id: 'jvm-option-refused',
    severity: 'error',
    enforcement: 'jvm-refusal',
    when: 'a memory option or an -XX: option has the wrong dash, sign or letter case, or a size with another unit than k, m, g or t; an option is in quotes that the start script passes on; a word among the options is not an option; the Java of the image or of JAVA_HOME lacks an option; or two options select a garbage collector',
    why: 'The server does not start.',
    mend: 'Write the number and the unit without a space, for example -Xmx1g.',
    rollout: fix.ROLLING,
    source: 'java, tried with OpenJDK 17',
  },
  {
    id: 'jvm-option-needs-other-java',
    severity: 'info',
    enforcement: 'advice',
    when: 'some long-term releases of Java do not start with a JVM option',
    why: 'zktune does not know the Java of your servers. The option stops them after a change of Java, which a new image can bring.',
    mend: 'Delete the option before you change to such a Java. -Xlog:gc replaces the options for GC logs, and G1 replaces CMS.',
    rollout: fix.ROLLING,
    source: 'java, tried with OpenJDK 8, 11, 17, 21 and 25',
  },
] as const satisfies readonly RuleText[]
