export interface Step {
  readonly text: string
  readonly steps: Step[]
}

export interface Stage {
  readonly title: string
  readonly statesOutage: boolean
  readonly steps: readonly Step[]
}

/** Reads the stages of a CHECKLIST.md. */
export function stagesOf(checklist: string): readonly Stage[] {
  const sections = checklist.split(/^## /m).filter((section) => /^Stage \d+/.test(section))
  return sections.map((section) => {
    const steps: Step[] = []
    for (const [, indent, text = ''] of section.matchAll(/^( *)- \[ \] (.*)$/gm))
      (indent === '' ? steps : steps.at(-1)?.steps)?.push({ text, steps: [] })
    return { title: section.slice(0, section.indexOf('\n')), statesOutage: /^\*\*Outage:/m.test(section), steps }
  })
}
