/** The answers of `inspect --access`. */
import { expiryText, WARNING_DAYS, type CertificateDate } from '../../base/kernel/certificate-date.ts'
import { counted, grouped } from '../../base/text/numbers.ts'
import type {
  AccessReport,
  Answer,
  CheckedFile,
  PlainClient,
  SubtreeAccess,
  TriedPort,
  Verdict,
} from '../../tools/access/access-answer.ts'
import { group, indented, list, paragraph, right, table, type Document } from '../document/document.ts'
import { strong } from '../document/text.ts'

const ROWS_MAX = 20
const NAMES_MAX = 3
const LABELS: Readonly<Record<Verdict, string>> = { good: 'PASS', bad: 'FAIL', unknown: 'UNKNOWN' }
const OUTCOMES: Readonly<Record<TriedPort['outcome'], string>> = {
  read: 'read the root',
  session: 'got a session; only ACLs stop it',
  'needs-login': 'refused: needs a login',
  'needs-certificate': 'refused: needs a certificate',
  closed: 'closed on this address',
  unknown: 'unknown',
}

export function accessDocument(report: AccessReport): Document {
  const { verdict, decidedBy, clients, stranger, znodes, certificates, files } = report
  const deciding = decidedBy.filter((question) => report[question]?.verdict === verdict)
  return [
    paragraph(strong(LABELS[verdict]), `: ${deciding.join(', ') || 'these inputs are not enough for any check'}`),
    clients && clientsPart(clients),
    stranger && strangerPart(stranger),
    znodes && znodesPart(znodes),
    certificates && certificatesPart(certificates),
    files && filesPart(files),
  ].map((each) => each ?? null)
}

function part<Subject>(
  question: string,
  { verdict, subjects, gaps, notes }: Answer<Subject>,
  texts: Readonly<Record<'good' | 'bad', string>>,
  evidence: (shown: readonly Subject[]) => Document,
): Document {
  const more = subjects.length > ROWS_MAX && `And ${grouped(subjects.length - ROWS_MAX)} more; --json lists all.`
  return group(
    paragraph(strong(question), ` ${verdict === 'unknown' ? 'Unknown.' : texts[verdict]}`),
    indented(2, evidence(subjects.slice(0, ROWS_MAX)), list([more, ...gaps, ...notes])),
  )
}

function clientsPart(answer: Answer<PlainClient>): Document {
  const texts = { good: 'Nobody who is connected now.', bad: 'These addresses, if the plain port closes:' }
  return part('Who would be locked out?', answer, texts, (shown) =>
    table(
      ['address', ...right('sessions'), 'on'],
      shown.map(({ address, sessions, servers }) => [address, grouped(sessions), firstOf(servers)]),
    ),
  )
}

function strangerPart(answer: Answer<TriedPort>): Document {
  return part('Can an unauthenticated client connect?', answer, { good: 'Not on these ports.', bad: 'Yes.' }, (shown) =>
    table(
      ['port', 'TLS', 'without certificate and login'],
      shown.map(({ endpoint, hasTls, outcome }) => [endpoint, hasTls ? 'yes' : 'no', OUTCOMES[outcome]]),
    ),
  )
}

function znodesPart(answer: Answer<SubtreeAccess>): Document {
  const sum = (field: 'znodes' | 'readable' | 'changeable'): number =>
    answer.subjects.reduce((all, each) => all + each[field], 0)
  const all = counted(sum('znodes'), 'znode')
  const texts = {
    good: `None of ${all}.`,
    bad: `Anyone with a session can read ${grouped(sum('readable'))} and change ${grouped(sum('changeable'))} of ${all}.`,
  }
  return part('Which znodes can anyone read or change?', answer, texts, (shown) => [
    table(
      ['subtree', ...right('znodes', 'readable', 'changeable'), 'identities'],
      shown.map(({ path, znodes, readable, changeable, identities }) => [
        path === '/' ? '/ (only the root)' : path,
        ...[znodes, readable, changeable].map(grouped),
        firstOf(identities) || '-',
      ]),
    ),
    list(
      shown.map(
        ({ path, openPaths }) =>
          openPaths.length > 0 && !openPaths.includes(path) && `Open below ${path}: ${firstOf(openPaths)}`,
      ),
    ),
  ])
}

function certificatesPart(answer: Answer<CertificateDate>): Document {
  const [first] = answer.subjects
  const texts = {
    good: `None of these within ${WARNING_DAYS} days.`,
    bad: `The first one ${first && expiryText(first)}.`,
  }
  return part('When do certificates expire?', answer, texts, (shown) =>
    table(
      ['source', 'first end', 'subject'],
      shown.map(({ source, expiresAt, subject }) => [source, expiresAt.slice(0, 10), subject]),
    ),
  )
}

function filesPart(answer: Answer<CheckedFile>): Document {
  return part(
    'Are the stores and the JAAS file in order?',
    answer,
    { good: 'Yes, for this user.', bad: 'No.' },
    (shown) =>
      list(
        shown.map(
          ({ file, problem, isUndecided }) =>
            isUndecided !== true && (problem?.startsWith(file) ? problem : `${file}: ${problem ?? 'checked'}`),
        ),
        2,
      ),
  )
}

function firstOf(names: readonly string[]): string {
  return `${names.slice(0, NAMES_MAX).join(', ')}${names.length > NAMES_MAX ? ' and more' : ''}`
}
