const SHOWN_MAX = 60

/** @returns a user name that a stranger sent, for the log: in quotes, without control characters */
export function shownUser(user: string): string {
  const text = JSON.stringify(user.slice(0, SHOWN_MAX)).replace(/[\x7f-\x9f\u2028\u2029]/g, '?')
  return user.length > SHOWN_MAX ? `${text}…` : text
}
