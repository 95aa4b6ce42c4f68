import { dirname, join } from 'node:path'

import { Secret } from '../../base/kernel/secret.ts'
import { secretFile, type Deployment } from '../deployment/deployment.ts'
import { configurationsAt, everyServer } from './server-files.ts'
import { UserFiles } from './user-files.ts'

/**
 * A deployment with every container: those that mount the same zoo.cfg can still differ.
 *
 * @param path a file, or a folder with the zoo.cfg and the myid of each server in a subfolder
 */
export function readWholeEnsemble(path: string, files = new UserFiles()): Deployment {
  const servers = configurationsAt(path).flatMap((file) => {
    const found = everyServer(file, files)
    const myid = file === path ? null : secretFile(files.bytes(join(dirname(file), 'myid')))
    return found.map((server) => (myid === null ? server : { ...server, myid }))
  })
  return { name: path, servers, texts: new Secret(files.texts) }
}
