import { stringify } from 'yaml'

/** YAML documents that Kubernetes, Compose and older tools read with the same types. */
export function kubernetesYaml(documents: readonly object[]): string {
  // They read YAML 1.1, where yes, on, 010 and 1:30 are not strings.
  const options = { lineWidth: 0, compat: 'yaml-1.1', aliasDuplicateObjects: false } as const
  return documents.map((document) => stringify(document, options)).join('---\n')
}
