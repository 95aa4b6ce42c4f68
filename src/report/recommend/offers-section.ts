/** The changes that wait for the user's answer. */
import { ACCEPT_FLAG, type Offer } from '../../config/deployment/offer.ts'
import { commands, facts, paragraph, section, titled, type Document } from '../document/document.ts'
import { code, strong } from '../document/text.ts'
import { changeText } from '../../tools/sizing/size-text.ts'

/** @param acceptCommand the command that writes the files with one more offer, without a new search */
export function offersSection(offers: readonly Offer[], acceptCommand: (name: string) => string): Document {
  const open = offers.filter(({ isAccepted }) => !isAccepted)
  const [first] = open
  if (first === undefined) return null
  return section(
    'Offers',
    paragraph('These changes are not in the files, because only you know whether their price is acceptable.'),
    open.map(({ name, changes, gain, basis, question }) =>
      titled(
        strong(`Offer ${name}`),
        facts([
          ['change', changes.map(changeText).join(', ')],
          [`gain, ${basis}`, gain],
          ['question', question],
          ['if yes', ['add ', code(`${ACCEPT_FLAG} ${name}`)]],
        ]),
      ),
    ),
    paragraph(open.length === 1 ? 'To accept it:' : 'For example:'),
    commands(acceptCommand(first.name)),
  )
}
