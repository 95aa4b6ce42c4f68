import type { Readable, Writable } from 'node:stream'
import { sentFacts } from '../../../base/kernel/errors.ts'
import { concealing } from '../../../base/kernel/secret.ts'
import { readLines, writeMessage } from '../../../base/io/message-lines.ts'
import { InvalidInput } from '../../../base/kernel/problems.ts'
import { EndedEarly } from '../../ensemble/local-process.ts'
import { AGENT_PROTOCOL, type AgentHello, type FromAgent, type SentFailure, type ToAgent } from './agent-message.ts'
import { type AgentService, agentService } from './agent-service.ts'

interface AgentOptions {
  readonly input: Readable
  readonly output: Writable
  readonly version: string
  readonly signal: AbortSignal
  /** Time without any message after which the other side counts as lost, in milliseconds. Default 30,000. */
  readonly silenceMs?: number
}

/**
 * The other side sends a message every few seconds. A connection that is cut without notice, as by a power failure, would
 * otherwise keep the servers running for hours.
 */
const SILENCE_MS = 30_000

/** Serves one zktune process on another machine until its connection ends, then stops everything that it has started. */
export async function runAgent({
  input,
  output,
  version,
  signal,
  silenceMs = SILENCE_MS,
}: AgentOptions): Promise<void> {
  // The other side tells a message from the output of a shell by its first field.
  const send = ({ kind, ...rest }: FromAgent): void => writeMessage(output, { kind, ...rest })
  const service = agentService(send)
  const isTerminal = 'isTTY' in input && input.isTTY === true
  const hello: AgentHello = { kind: 'zktune-agent', version, protocol: AGENT_PROTOCOL, isTerminal }
  // A login script may have printed something without an end of line, such as the title of a window.
  output.write('\n')
  writeMessage(output, hello)
  await new Promise<void>((resolve) => {
    const silence = setTimeout(resolve, silenceMs)
    const end = (): void => {
      clearTimeout(silence)
      resolve()
    }
    signal.addEventListener('abort', end, { once: true })
    if (signal.aborted) end()
    output.on('error', end)
    readLines(input, {
      onLine: (line) => {
        silence.refresh()
        const message = requestIn(line, service)
        if (message !== null) void answer(service, message).then(send)
      },
      onEnd: end,
    })
  })
  await service.close()
}

async function answer({ answers }: AgentService, { id, call, args }: ToAgent): Promise<FromAgent> {
  try {
    const methods = answers as unknown as Readonly<Record<string, (...given: readonly unknown[]) => unknown>>
    return { kind: 'done', id, result: (await methods[call]?.(...args)) ?? null }
  } catch (error) {
    return { kind: 'failed', id, failures: failuresOf(error) }
  }
}

/** @returns null for a line that is no request, such as what a person types who tries the command */
function requestIn(line: string, { answers }: AgentService): ToAgent | null {
  try {
    const message = JSON.parse(line, concealing) as Partial<ToAgent> | null
    const isRequest = typeof message?.id === 'number' && Array.isArray(message.args)
    const isKnown = typeof message?.call === 'string' && Object.hasOwn(answers, message.call)
    return isRequest && isKnown ? (message as ToAgent) : null
  } catch {
    return null
  }
}

function failuresOf(error: unknown): readonly SentFailure[] {
  if (error instanceof InvalidInput)
    return error.problems.map(({ code, where, what, mend }) => ({ code, where, what, mend }))
  const ending = error instanceof EndedEarly && { ended: { server: error.server, exit: error.exit } }
  return [{ ...sentFacts(error, 'zktune agent'), ...ending }]
}
