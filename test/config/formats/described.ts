import { composeContainers } from '../../../src/config/formats/compose.ts'
import { NO_FILES } from '../../../src/config/formats/described-container.ts'
import type { DescribedContainer, FilesBeside } from '../../../src/config/formats/described-container.ts'
import { isManifest, Manifests } from '../../../src/config/formats/kubernetes.ts'
import { YamlNode } from '../../../src/config/formats/yaml-node.ts'

/** The containers in a Compose file or a manifest. @param texts of the files next to it, by name */
export function containersIn(
  yaml: string,
  texts: Readonly<Record<string, string>> = {},
): readonly DescribedContainer[] {
  const documents = YamlNode.documents(yaml)
  if ('what' in documents) throw new Error(documents.what)
  const files: FilesBeside = {
    ...NO_FILES,
    read: (path) => texts[path.replace(/^\.\//, '')] ?? null,
    manifests: () => Object.entries(texts).flatMap(([name, text]) => (name.endsWith('.yaml') ? [text] : [])),
  }
  const manifests = new Manifests(documents.filter(isManifest), files)
  const others = documents.filter((document) => !isManifest(document))
  return [...manifests.containers(), ...others.flatMap((document) => composeContainers(document, files))]
}

/** Name and value of each effective variable. */
export function valuesOf({ variables }: DescribedContainer): Readonly<Record<string, string>> {
  return Object.fromEntries(variables.map(({ name, value }) => [name, value]))
}
