/** Failure of a command that its user can repair; the message says how. */
export class CommandError extends Error {}
