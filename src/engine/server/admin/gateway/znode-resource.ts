import { parseZxid, zxidText } from '../../../../base/kernel/zxid.ts'
import type { ByteReader, ByteWriter } from '../../../../base/kernel/bytes.ts'
import { OPEN_ACL, Permission } from '../../../../protocol/wire/acl.ts'
import { readCreateResponse, writeCreateRequest } from '../../../../protocol/wire/create.ts'
import { writeDeleteRequest } from '../../../../protocol/wire/delete.ts'
import { readExistsResponse, writeExistsRequest } from '../../../../protocol/wire/exists.ts'
import { readGetChildren2Response, writeGetChildrenRequest } from '../../../../protocol/wire/get-children.ts'
import { readGetDataResponse, writeGetDataRequest } from '../../../../protocol/wire/get-data.ts'
import { OpCode } from '../../../../protocol/wire/op-code.ts'
import { readSetDataResponse, writeSetDataRequest } from '../../../../protocol/wire/set-data.ts'
import { WireError } from '../../../../protocol/wire/wire-error.ts'
import { permits } from '../../../tree/access/permissions.ts'
import { addressOf } from './gateway-address.ts'
import type { LocalSession } from './local-session.ts'
import { RestError, restErrorOf } from './rest-error.ts'
import { answer, statJson, type Form } from './rest-form.ts'
import type { RestSessions } from './rest-sessions.ts'
import type { StateHistory } from './state-history.ts'

const EPHEMERAL = 1
const SEQUENCE = 2
/** The zxid of the state that a response shows or created; `?zxid=` with this value reads the same state again. */
const ZXID_HEADER = 'Zktune-Zxid'
/** Identity for reads of earlier states: the same as that of the gateway's own connections, a loopback address. */
const GATEWAY_IDENTITY = { ids: [{ scheme: 'ip', id: '127.0.0.1' }], isSuper: false, skipAcl: false }

interface ZnodeRequest {
  readonly path: string
  readonly uri: string
  readonly form: Form
  readonly query: URLSearchParams
  readonly session: LocalSession
}

interface Result<T> {
  readonly value: T
  readonly headers: Readonly<Record<string, string>>
}

/** Serves znodes as HTTP resources. */
export class ZnodeResource {
  readonly #sessions: RestSessions
  readonly #history: StateHistory

  constructor(sessions: RestSessions, history: StateHistory) {
    this.#sessions = sessions
    this.#history = history
  }

  /** @throws RestError */
  async handle(request: Request, form: Form, url: URL, path: string): Promise<Response> {
    const query = url.searchParams
    const id = query.get('session')
    const session = this.#sessions.find(id)
    if (session === null) throw new RestError(401, `session ${id} is not known or has expired`)
    const ask: ZnodeRequest = { path, uri: addressOf(url), form, query, session }
    switch (request.method) {
      case 'HEAD':
        return exists(ask)
      case 'GET':
        return query.has('zxid') ? this.#getPast(ask) : getCurrent(ask)
      case 'PUT':
        return put(ask, await bodyOf(request, query))
      case 'POST':
        return post(ask, await bodyOf(request, query))
      case 'DELETE':
        return remove(ask)
      default:
        return new Response(null, { status: 405, headers: { Allow: 'HEAD, GET, PUT, POST, DELETE' } })
    }
  }

  /** Reads an earlier state from this server's history window. */
  #getPast(ask: ZnodeRequest): Response {
    const { path, query } = ask
    const zxid = zxidOf(query.get('zxid') ?? '')
    const view = this.#history.viewAt(zxid)
    if (view === null) throw new RestError(410, goneText(zxid, this.#history.floorZxid))
    const node = view.getNode(path)
    if (node === null) throw restErrorOf(WireError.noNode, path)
    if (!permits(node.acl, Permission.read, GATEWAY_IDENTITY)) throw restErrorOf(WireError.noAuth, path)
    const headers = { [ZXID_HEADER]: zxidText(zxid) }
    return wantsChildren(ask)
      ? childAnswer(ask, view.childNames(path), headers)
      : dataAnswer(ask, { data: node.dataBytes, stat: node }, headers)
  }
}

async function exists(ask: ZnodeRequest): Promise<Response> {
  const { path, form } = ask
  const done = await perform(
    ask,
    OpCode.exists,
    (out) => writeExistsRequest(out, { path, watch: false }),
    readExistsResponse,
  )
  return new Response(null, { status: form.kind === 'bytes' ? 204 : 200, headers: done.headers })
}

async function getCurrent(ask: ZnodeRequest): Promise<Response> {
  const { path } = ask
  if (wantsChildren(ask)) {
    const write = (out: ByteWriter): void => writeGetChildrenRequest(out, { path, watch: false })
    const { value, headers } = await perform(ask, OpCode.getChildren2, write, readGetChildren2Response)
    return childAnswer(ask, value.children, headers)
  }
  const write = (out: ByteWriter): void => writeGetDataRequest(out, { path, watch: false })
  const { value, headers } = await perform(ask, OpCode.getData, write, readGetDataResponse)
  return dataAnswer(ask, value, headers)
}

async function put(ask: ZnodeRequest, data: Uint8Array | null): Promise<Response> {
  const { path, uri, form } = ask
  const version = versionOf(ask)
  const write = (out: ByteWriter): void => writeSetDataRequest(out, { path, data, version })
  const { value, headers } = await perform(ask, OpCode.setData, write, readSetDataResponse)
  if (form.kind === 'bytes') return new Response(null, { status: 204, headers })
  return answer(form, 200, statJson(path, uri, value), headers)
}

async function post(ask: ZnodeRequest, data: Uint8Array | null): Promise<Response> {
  const { path, uri, form, query } = ask
  const op = query.get('op') ?? 'create'
  if (op !== 'create') throw new RestError(400, `${path} bad operation ${op}`)
  const name = query.get('name') ?? ''
  const wanted = path === '/' ? `/${name}` : `${path}/${name}`
  const flags = (isOn(query, 'ephemeral') ? EPHEMERAL : 0) | (isOn(query, 'sequence') ? SEQUENCE : 0)
  const write = (out: ByteWriter): void => writeCreateRequest(out, { path: wanted, data, acl: OPEN_ACL, flags })
  const { value: made, headers } = await perform({ ...ask, path: wanted }, OpCode.create, write, readCreateResponse)
  const segment = encodeURIComponent(made.slice(made.lastIndexOf('/') + 1))
  const all = { ...headers, Location: `${uri.replace(/\/$/, '')}/${segment}` }
  if (form.kind === 'bytes') return new Response(made, { status: 201, headers: all })
  return answer(form, 201, { path: made, uri }, all)
}

async function remove(ask: ZnodeRequest): Promise<Response> {
  const { path } = ask
  const version = versionOf(ask)
  const write = (out: ByteWriter): void => writeDeleteRequest(out, { path, version })
  const { headers } = await perform(ask, OpCode.delete, write, () => true)
  return new Response(null, { status: 204, headers })
}

/** @throws RestError if the server answers with an error */
async function perform<T>(
  { session, path }: ZnodeRequest,
  type: number,
  write: (out: ByteWriter) => void,
  read: (from: ByteReader) => T,
): Promise<Result<T>> {
  const { error, zxid, value } = await session.ask(type, write, read)
  if (error !== WireError.ok || value === null) throw restErrorOf(error, path)
  return { value, headers: { [ZXID_HEADER]: zxidText(zxid) } }
}

function dataAnswer(
  { path, uri, form, query }: ZnodeRequest,
  { data, stat }: { readonly data: Uint8Array | null; readonly stat: Parameters<typeof statJson>[2] },
  headers: Readonly<Record<string, string>>,
): Response {
  if (form.kind !== 'bytes') {
    return answer(form, 200, statJson(path, uri, stat, data, query.get('dataformat') === 'utf8'), headers)
  }
  if (data === null) return new Response(null, { status: 204, headers })
  return new Response(Buffer.from(data), { headers: { ...headers, 'Content-Type': 'application/octet-stream' } })
}

function childAnswer(
  { path, uri, form }: ZnodeRequest,
  children: readonly string[],
  headers: Readonly<Record<string, string>>,
): Response {
  const template = `${uri.replace(/\/$/, '')}/{child}`
  return answer(form, 200, { path, uri, child_uri_template: template, children: [...children] }, headers)
}

function wantsChildren({ query, form }: ZnodeRequest): boolean {
  return query.get('view') === 'children' && form.kind !== 'bytes'
}

/**
 * @returns null for `null=true`.
 *
 * @throws RestError 415 for any other content type, 400 when the client disconnects before the end
 */
async function bodyOf(request: Request, query: URLSearchParams): Promise<Uint8Array | null> {
  const type = request.headers.get('content-type')?.split(';')[0]?.trim().toLowerCase()
  if (type !== 'application/octet-stream') {
    throw new RestError(415, `the body must be application/octet-stream, not ${type ?? 'of no type'}`)
  }
  const body = await request.arrayBuffer().catch(() => {
    throw new RestError(400, 'the body is incomplete')
  })
  return isOn(query, 'null') ? null : new Uint8Array(body)
}

function isOn(query: URLSearchParams, name: string): boolean {
  return query.get(name) === 'true'
}

function versionOf({ path, query }: ZnodeRequest): number {
  const text = query.get('version') ?? '-1'
  const version = Number(text)
  if (!/^-?\d+$/.test(text) || version !== (version | 0)) throw new RestError(400, `${path} bad version ${text}`)
  return version
}

function zxidOf(text: string): number {
  const zxid = Number(parseZxid(text) ?? NaN)
  if (!Number.isSafeInteger(zxid)) throw new RestError(400, `bad zxid ${text}`)
  return zxid
}

function goneText(zxid: number, floorZxid: number | null): string {
  if (floorZxid === null) return `the state at ${zxidText(zxid)} is not kept: zktune.historyWindowMs is 0`
  if (zxid < floorZxid)
    return `the state at ${zxidText(zxid)} is not kept any more; the oldest is ${zxidText(floorZxid)}`
  return `the state at ${zxidText(zxid)} has not come about here yet`
}
