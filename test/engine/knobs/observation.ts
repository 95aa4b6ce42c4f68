/**
 * Starts a server with a changed setting, and often one with the default for comparison. Checks the effect from
 * outside: through clients, sockets, four letter words, files or the server's log.
 */
export type Observation = () => Promise<void>

/** By key of the setting, spelled as in the catalogue. Each file exports one group. */
export type Observations = Readonly<Record<string, Observation>>
