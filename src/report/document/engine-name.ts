export const BUILTIN = 'built-in engine'
/** For the subject of a screen, so that its other lines do not have to say what that is. */
export const BUILTIN_EXPLAINED = `${BUILTIN} (zktune's server, not Apache)`
