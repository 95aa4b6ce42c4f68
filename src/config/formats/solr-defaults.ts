/**
 * The settings that Solr adds to the zoo.cfg of the ZooKeeper that it embeds.
 *
 * Source: SolrZkServer of Apache Solr 9.
 */
import { findEntry } from '../zoocfg/properties.ts'
import type { Properties } from '../zoocfg/properties.ts'

/** With the folder of Solr's service installation, and for its default port 8983: the client port is 1000 higher. */
const DEFAULTS: readonly (readonly [key: string, value: string])[] = [
  ['dataDir', '/var/solr/data/zoo_data'],
  ['clientPort', '9983'],
  ['4lw.commands.whitelist', 'ruok, mntr, conf'],
]

/**
 * Solr's own file has no `dataDir`, which every other server needs.
 *
 * @param folders the names of the file and of the folders around it
 */
export function isSolrFile(properties: Properties, folders: readonly string[]): boolean {
  if (findEntry(properties, 'dataDir') !== null) return false
  const comments = properties.text.split(/\r\n|\n|\r/).filter((line) => /^\s*[#!]/.test(line))
  return [...comments, ...folders].some((text) => /solr/i.test(text))
}

/** The lines that Solr adds. */
export function solrLines(properties: Properties): readonly string[] {
  return DEFAULTS.filter(([key]) => findEntry(properties, key) === null).map(([key, value]) => `${key}=${value}`)
}
