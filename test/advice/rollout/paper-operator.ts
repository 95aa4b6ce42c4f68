/** Follows a checklist with files in place of servers. It runs the checks of files, and judges the addresses of all other checks. */
import { spawnSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { readProperties, setProperty } from '../../../src/config/zoocfg/properties.ts'
import { sectionsOf, type Section, type Step } from '../../platforms/checklist.ts'
import { withStageEdits } from '../../platforms/stage-edits.ts'
import { addressesOf, afterStart, hostOf, idsOf, settingsIn } from './drawn-ensemble.ts'
import type { DrawnEnsemble, ServerFiles } from './drawn-ensemble.ts'

interface Listener {
  readonly kind: 'plain' | 'tls' | 'peer'
  /** Null: all addresses. */
  readonly address: string | null
  readonly port: number
}

export class PaperOperator {
  /** The files with which a server has started. */
  readonly starts: (ServerFiles & { readonly id: number })[] = []
  readonly #ensemble: DrawnEnsemble
  readonly #files: Map<number, ServerFiles>
  readonly #folder: string
  readonly #name: string
  /** The lines that the installed file has, and that of stage 0 lacks. */
  readonly #ownLines = new Map<number, string>()
  /** A variable keeps its first value until a step changes it. */
  readonly #variables = new Map<string, string>()

  /** @param folder of the plan @param name of the configuration file */
  constructor(ensemble: DrawnEnsemble, files: Map<number, ServerFiles>, folder: string, name: string) {
    this.#ensemble = ensemble
    this.#files = files
    this.#folder = folder
    this.#name = name
  }

  follow(): void {
    for (const section of sectionsOf(readFileSync(join(this.#folder, 'CHECKLIST.md'), 'utf8')))
      for (const step of section.steps) {
        const ids =
          step.steps.length === 0
            ? []
            : (/: ([\d, ]+)\.$/.exec(step.text)?.[1]?.split(', ').map(Number) ?? idsOf(this.#ensemble))
        if (ids.length === 0) this.#do(step, section, 1)
        for (const id of ids) for (const each of step.steps) this.#do(each, section, id)
      }
  }

  #do(step: Step, section: Section, id: number): void {
    const [, only, text = ''] = /^(?:Only for servers? ([\d, ]+): )?(.*)$/.exec(step.text) ?? []
    if (only?.split(', ').includes(String(id)) === false) return
    const command = step.command?.replaceAll('$ID', String(id)) ?? ''
    const files = this.#filesOf(id)
    const [, folder] = /^Install the files of `(.*?)`/.exec(text.replaceAll('$ID', String(id))) ?? []
    if (/repair it on each server/.test(text)) this.#repair(text)
    else if (folder !== undefined) files.config = this.#read(`${folder}/${this.#name}`) + (this.#ownLines.get(id) ?? '')
    else if (text.startsWith('Make the edits'))
      files.config = withStageEdits(files.config, section, { id, isObserver: id === 4 })
    else if (text.includes('has the files of today')) this.#noteOwnLines(command, id)
    else if (text.startsWith('Put the new client address')) this.#forget(id)
    else if (text.startsWith('Start server')) this.#start(id)
    else if (/^(test|cmp) /.test(command) && !this.#ownLines.get(id)) this.#checkFile(command, id)
    else if (/^zktune .*--from [^ ]*(:\d|SERVER)/.test(command)) this.#checkAddresses(command)
    if (command.startsWith('zkServer.sh') && this.#ensemble.traits.includes('shared-machine') && this.#seesList())
      expect(command, 'the script must know which server of the machine is meant').toContain('$INSTALLED_ZOO_CFG')
  }

  #seesList(): boolean {
    return !this.#ensemble.traits.includes('dynamic-file') || this.#ensemble.copy !== 'installed-alone'
  }

  #filesOf(id: number): ServerFiles {
    const files = this.#files.get(id)
    if (files === undefined) throw new RangeError(`there is no server ${id}`)
    return files
  }

  #read(path: string): string {
    return readFileSync(join(this.#folder, path), 'utf8')
  }

  #repair(text: string): void {
    const [, key = '', port] = /Set (\w+)=(\d+):/.exec(text) ?? []
    const differs = this.#ensemble.traits.includes('shared-machine') && text.includes('their own value')
    for (const [id, files] of this.#files)
      files.config = setProperty(readProperties(files.config), key, String(Number(port) + (differs ? id - 1 : 0)))
    for (const id of this.#files.keys()) this.#start(id)
  }

  /** "If a server has lines of its own, add them to its files in every stage." */
  #noteOwnLines(command: string, id: number): void {
    const planned = this.#read(command.split(' ')[1] ?? '').split('\n')
    const own = this.#filesOf(id)
      .config.split('\n')
      .filter((line) => !planned.includes(line))
    this.#ownLines.set(id, own.map((line) => `${line}\n`).join(''))
    if (own.length === 0) this.#checkFile(command, id)
  }

  #forget(id: number): void {
    for (const name of [`$SERVER_${id}`, `$TLS_SERVER_${id}`]) this.#variables.delete(name)
  }

  #checkFile(command: string, id: number): void {
    const installed = join(this.#folder, 'installed')
    writeFileSync(installed, this.#filesOf(id).config)
    const env = { PATH: process.env['PATH'], INSTALLED_ZOO_CFG: installed, INSTALLED_ZOOKEEPER_PROPERTIES: installed }
    const { status } = spawnSync('sh', ['-c', command], { cwd: this.#folder, env })
    expect(status, `on server ${id}: ${command}`).toBe(0)
  }

  #start(id: number): void {
    this.starts.push({ ...this.#filesOf(id), id })
    this.#files.set(id, afterStart(this.#filesOf(id), id))
    const neighbours = idsOf(this.#ensemble).filter(
      (each) => hostOf(each, this.#ensemble) === hostOf(id, this.#ensemble),
    )
    const bound = neighbours.flatMap((each) => this.#listenersOf(each))
    for (const own of this.#listenersOf(id))
      if (own.address !== null) expect(addressesOf(id, this.#ensemble), `server ${id} binds`).toContain(own.address)
    const clashes = bound.filter((one, index) =>
      bound
        .slice(index + 1)
        .some(({ port, address }) => port === one.port && (address ?? one.address) === (one.address ?? address)),
    )
    expect(clashes, `two listeners on the machine of server ${id}`).toEqual([])
  }

  #listenersOf(id: number): readonly Listener[] {
    const { config, dynamic } = this.#filesOf(id)
    const settings = settingsIn(config)
    const list = settings.has('dynamicConfigFile') ? settingsIn(dynamic ?? '') : settings
    for (const other of idsOf(this.#ensemble).filter((each) => each !== id))
      expect(list.get(`server.${other}`), `the list of server ${id}`).toContain(hostOf(other, this.#ensemble))
    const [peers = '', client] = list.get(`server.${id}`)?.split(';') ?? []
    const [host = '', ...ports] = peers.split(':')
    const listener = (kind: Listener['kind'], address: string | undefined, port: string | undefined): Listener[] =>
      port === undefined
        ? []
        : [{ kind, address: address === '0.0.0.0' ? null : (address ?? null), port: Number(port) }]
    return [
      ...ports.slice(0, 2).flatMap((port) => listener('peer', host, port)),
      ...listener('plain', settings.get('clientPortAddress'), client ?? settings.get('clientPort')),
      ...listener('tls', settings.get('secureClientPortAddress'), settings.get('secureClientPort')),
    ]
  }

  #checkAddresses(command: string): void {
    const ids = idsOf(this.#ensemble)
    const from = /--from "?([^ "]+)/.exec(command)?.[1] ?? ''
    const entries = from.endsWith('SERVERS') ? ids.map((id) => `${from.slice(0, -1)}_${id}`) : from.split(',')
    const reachable = (id: number, kind: Listener['kind']): readonly string[] =>
      this.#listenersOf(id).flatMap((each) =>
        each.kind === kind ? `${each.address ?? hostOf(id, this.#ensemble)}:${each.port}` : [],
      )
    const kind = command.includes(' --tls') ? 'tls' : 'plain'
    for (const [index, entry] of entries.entries()) {
      const id = ids[index] ?? 0
      if (entry.startsWith('$') && !this.#variables.has(entry)) this.#variables.set(entry, reachable(id, kind)[0] ?? '')
      expect(reachable(id, kind), `server ${id} in: ${command}`).toContain(this.#variables.get(entry) ?? entry)
    }
  }
}
