import { expect, test } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { withChanges } from '../../../src/files/changed-files.ts'
import { readDeployment } from '../../../src/files/server-files.ts'
import { identityOf, UserFiles } from '../../../src/files/user-files.ts'
import { manifestOf } from '../../platforms/manifest.ts'

test.each([
  ' {limits: {cpu: 200m}}',
  ' {requests: {memory: 1Gi}, limits: {cpu: 200m}}',
  '\nlimits:\n  cpu: 200m',
  '\nrequests:\n  memory: 1Gi\nlimits:\n  cpu: 200m',
])('a higher CPU limit keeps the old one as the request in %j', (resources) => {
  const text = manifestOf('shop').replace(/ \{requests: \{memory.*/, resources.replaceAll('\n', `\n${' '.repeat(12)}`))
  const before = readDeployment('absent/zk.yaml', new UserFiles([[identityOf('absent/zk.yaml'), text]]))
  const { files } = withChanges(before, [{ kind: 'limit', name: 'cores', value: 1 }])
  const containers = [{ resources: { limits: { cpu: 1 }, requests: { cpu: '0.2' } } }]
  expect(
    parseAllDocuments(files[0]?.after ?? '')
      .at(-1)
      ?.toJS(),
  ).toMatchObject({ spec: { template: { spec: { containers } } } })
})
