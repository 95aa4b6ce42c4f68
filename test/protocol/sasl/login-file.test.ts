import { expect, test } from 'vitest'
import { loginOf, readLoginFile, usersOf, usesKerberos } from '../../../src/protocol/sasl/login-file.ts'

const MODULE = 'org.apache.zookeeper.server.auth.DigestLoginModule'

test('reads sections, users and the login of a client', () => {
  const file = readLoginFile(
    `// servers
Server {
  ${MODULE} required
    user_super="adminsecret" /* the
    administrator */
    user_bob.b-2="a \\"quoted\\" \\\\ {;} // \\u \\101";
};
"My Client" { ${MODULE} REQUIRED username=bob password="x=y"; };
Empty { };
Client { com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true; };
`,
    'jaas.conf',
  )
  expect([...file.keys()]).toEqual(['Server', 'My Client', 'Empty', 'Client'])
  expect([...usersOf(file.get('Server') ?? [])]).toEqual([
    ['super', 'adminsecret'],
    ['bob.b-2', 'a "quoted" \\ {;} // u A'],
  ])
  expect(loginOf(file.get('My Client') ?? [])).toEqual({ user: 'bob', password: 'x=y' })
  expect(loginOf(file.get('Client') ?? [])).toBeNull()
  expect(usesKerberos(file.get('Client') ?? [])).toBe(true)
  expect(usesKerberos(file.get('Server') ?? [])).toBe(false)
  expect(readLoginFile('', 'jaas.conf').size).toBe(0)
})

test.each([
  ['Server {\n X required user_bob=secret1\n};', 'jaas.conf:3: expected the name of an option, or ";" here'],
  ['Server {\n X required user_bob=1secret;\n};', 'jaas.conf:2: expected a value for user_bob in double quotes here'],
  ["Server {\n X required user_bob='secret';\n};", 'jaas.conf:2: expected a value for user_bob in double quotes here'],
  ['Server {\n X required;\n}', 'jaas.conf:3: expected ";" at the end of the file'],
  ['Server {\n X needed;\n};', 'jaas.conf:2: expected "required" after the class name'],
  ['Server { };\n\nServer { };', 'jaas.conf:3: the section "Server" occurs twice'],
  ['Server {\n X required user_bob="${secret}";\n};', 'jaas.conf:2: the value of user_bob refers to a Java system'],
  ['bob:secret', 'jaas.conf:1: expected "{" here'],
])('reports the line of an error, and no password: %j', (text, message) => {
  const read = (): unknown => readLoginFile(text, 'jaas.conf')
  expect(read).toThrow(message)
  expect(read).not.toThrow('secret1')
})
