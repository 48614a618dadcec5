export {};

declare module "../../entities" {
  interface Entities {
    /** A name in ENS form and its owner, keyed by the name's node hash. */
    name: { readonly name: string; readonly holder: string };
    /** Marks that an account owns a name, keyed by account and node hash. */
    named: true;
    /** Node hash of an account's primary name, keyed by account. The account may no longer own that name. */
    primary: string;
    /** The oldest name in a group of look-alike names, keyed by the outline that they share (see `outlineOf`). */
    outline: string;
  }
}
