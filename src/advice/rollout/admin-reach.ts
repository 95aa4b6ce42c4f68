import type { ServerView } from '../../config/deployment/server-view.ts'
import { isLoopback } from '../../config/zoocfg/host-name.ts'
import type { Members } from '../../config/zoocfg/members.ts'
import { sharesMachine } from './own-places.ts'

/** Whether the files let zktune ask each AdminServer: over plain HTTP, at the default path and at one port for all. */
export function offersAdminServer(view: ServerView, { servers }: Members): boolean {
  return (
    view.isTrue('admin.enableServer') &&
    !view.isTrue('admin.forceHttps') &&
    !isLoopback(view.written('admin.serverAddress') ?? '') &&
    (view.written('admin.commandURL') ?? '/commands') === '/commands' &&
    !servers.some((line) => sharesMachine(line, servers))
  )
}
