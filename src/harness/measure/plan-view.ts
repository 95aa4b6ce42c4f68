import { Secret } from '../../base/kernel/secret.ts'
import { ALL_KNOWN } from '../../config/catalogue/knowledge.ts'
import { releaseOfVersion } from '../../config/catalogue/release.ts'
import { ServerView } from '../../config/deployment/server-view.ts'
import { RELEASE_DEFAULT } from '../../config/lint/lint.ts'
import type { RunPlan } from '../../config/profile/plan.ts'
import { revealedSettings } from '../../config/profile/planned-setting.ts'
import { propertyLine } from '../../config/zoocfg/properties.ts'

/** The part of the configuration that all servers share. */
export function planView({ settings, voters, observers, apache }: RunPlan): ServerView {
  const servers = voters + observers
  const members = Array.from({ length: servers === 1 ? 0 : servers }, (_, index) =>
    propertyLine(`server.${index + 1}`, `127.0.0.1:2888:3888${index < voters ? '' : ':observer'}`),
  )
  const lines = [...revealedSettings(settings).map(({ key, value }) => propertyLine(key, value)), ...members]
  const release = releaseOfVersion(apache?.version ?? null) ?? RELEASE_DEFAULT
  return new ServerView({ file: 'plan', knowledge: ALL_KNOWN, text: new Secret(`${lines.join('\n')}\n`) }, release)
}
