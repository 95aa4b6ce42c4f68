/** Failures and secrets. test/long has a real Prometheus. */
import { once } from 'node:events'
import { createServer, type IncomingMessage } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { withoutSecrets } from '../../../../src/library/recommend/pinned-settings.ts'
import { zktune, zktuneIn } from '../../../cli/zktune.ts'

async function answering(status: number, body: string): Promise<{ host: string; requests: IncomingMessage[] }> {
  const requests: IncomingMessage[] = []
  const server = createServer((request, response) => {
    requests.push(request)
    response.writeHead(status, { location: '/login', connection: 'close' }).end(body)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  return { host: `127.0.0.1:${(server.address() as AddressInfo).port}`, requests }
}

test.each([
  [401, '', 'requires a login'],
  [302, '', 'redirects'],
  [503, '', 'is not available'],
  [200, '<html>', 'no query API'],
  [200, '{"status":"success","data":7}', 'no query API'],
  [200, '{"status":"success","data":[]}', 'no metrics of ZooKeeper'],
])('explains the answer %i %s', async (status, body, words) => {
  const { host } = await answering(status, body)
  expect((await zktune('inspect', '--from', `http://${host}`)).stderr).toContain(words)
})

test('sends the token and the tenant below the path prefix, and hides the token in an answer', async () => {
  const { host, requests } = await answering(400, '{"status":"error","error":"cannot use s3cret"}')
  const environment = { ZKTUNE_PROMETHEUS_TOKEN: 's3cret\n', ZKTUNE_PROMETHEUS_TENANT: 'team' }
  const { stderr } = await zktuneIn({ folder: '/nowhere', environment }, 'inspect', '--from', `http://${host}/p/graph`)
  expect(requests[0]?.headers).toMatchObject({ authorization: 'Bearer s3cret', 'x-scope-orgid': 'team' })
  expect(requests[0]?.url).toMatch(/^\/p\/api\/v1\/series\?/)
  expect(stderr).toContain('cannot use (hidden)')
})

test.each(['s3cret', 's3cret/#?@s3cret', 's3cret{[s3cret', 's3cret s3cret'])(
  'sends the password %s, and prints it in no error',
  async (password) => {
    const { host, requests } = await answering(401, '')
    const url = `http://ann:${password}@${host}?token=s3cret`
    const commands = [
      'inspect --from',
      'doctor',
      'lint',
      'diff --from',
      'workload --from',
      'recommend --quick',
      'bench',
    ]
    for (const command of commands) {
      const { code, stdout, stderr } = await zktune(...command.split(' '), `${url}{job="a"}`, '--json')
      expect(code).not.toBe(0)
      expect(stdout + stderr, command).not.toContain('s3cret')
    }
    expect(requests[0]?.headers.authorization).toBe(`Basic ${btoa(`ann:${password}`)}`)
    expect(withoutSecrets({ from: [`${url}{owner="a@b"}[7d]`] }).from).toEqual([`http://${host}{owner="a@b"}[7d]`])
  },
)
