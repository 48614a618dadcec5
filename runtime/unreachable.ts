/** Default case of an exhaustive switch: a new kind of event does not compile until it is handled. */
export function unreachable(event: never): never {
  throw new TypeError(`internal error: no handler for the unknown event ${JSON.stringify(event)}`);
}
