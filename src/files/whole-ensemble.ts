import { dirname, join } from 'node:path'

import { Secret } from '../base/kernel/secret.ts'
import { secretFile, type Deployment } from '../config/deployment/deployment.ts'
import { everyMember, runningConfigurationsAt } from './server-files.ts'
import { stageFilesAt } from './stage-folder.ts'
import { UserFiles } from './user-files.ts'
import { ownView } from '../config/deployment/server-view.ts'

/**
 * A deployment with every container: those that mount the same zoo.cfg can still differ.
 *
 * @param path a file, the folder of a stage, or a folder with the zoo.cfg and the myid of each server in a subfolder
 */
export function readWholeEnsemble(path: string, files = new UserFiles(), mainFiles = mainFilesAt(path)): Deployment {
  const servers = mainFiles.flatMap(({ file, id }) => {
    const all = everyMember(file, files)
    // In the Compose file of one server, only its own service is in the state of the stage.
    const own = all.filter((server) => id !== null && ownView(server).id === id)
    const found = own.length > 0 ? own : all
    const myid = file === path ? null : secretFile(files.bytes(join(dirname(file), 'myid')))
    return found.map((server) => (myid === null ? server : { ...server, myid }))
  })
  return { name: path, servers, texts: new Secret(files.texts) }
}

export function mainFilesAt(path: string): ReturnType<typeof stageFilesAt> {
  const ofStage = stageFilesAt(path)
  return ofStage.length > 0 ? ofStage : runningConfigurationsAt(path).map((file) => ({ file, id: null }))
}
