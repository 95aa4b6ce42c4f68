/**
 * The texts of all lint rules. The rules come from Apache's source code; `tried` names the release on which a rule was
 * verified. The checks for `texts/TOPIC.ts` are in `checks-TOPIC.ts`, under the same ids.
 */
import { CONTAINER_RULES } from './texts/container.ts'
import { DELAY_RULES } from './texts/delays.ts'
import { ENSEMBLE_RULES } from './texts/ensemble.ts'
import { HEALTH_RULES } from './texts/health.ts'
import { HEAP_RULES } from './texts/heap.ts'
import { JVM_RULES } from './texts/jvm.ts'
import { LOAD_RULES } from './texts/load.ts'
import { MACHINE_RULES } from './texts/machine.ts'
import { MEMBER_RULES } from './texts/members.ts'
import { PORT_RULES } from './texts/ports.ts'
import { QUORUM_RULES } from './texts/quorum.ts'
import { SECURITY_RULES } from './texts/security.ts'
import { STORAGE_RULES } from './texts/storage.ts'
import { SURROUNDING_RULES } from './texts/surroundings.ts'
import { TEXT_RULES } from './texts/text.ts'
import { TIME_RULES } from './texts/time.ts'
import { VALUE_RULES } from './texts/values.ts'
import { COST_RULES } from './texts/costs.ts'

export const RULE_TEXTS = [
  ...TEXT_RULES,
  ...VALUE_RULES,
  ...TIME_RULES,
  ...MEMBER_RULES,
  ...QUORUM_RULES,
  ...STORAGE_RULES,
  ...PORT_RULES,
  ...SECURITY_RULES,
  ...LOAD_RULES,
  ...DELAY_RULES,
  ...COST_RULES,
  ...JVM_RULES,
  ...HEAP_RULES,
  ...CONTAINER_RULES,
  ...HEALTH_RULES,
  ...SURROUNDING_RULES,
  ...ENSEMBLE_RULES,
  ...MACHINE_RULES,
] as const

export type RuleId = (typeof RULE_TEXTS)[number]['id']
