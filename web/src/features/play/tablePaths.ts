import { deployedApps } from "../../chain/deployedApps";

/** Returns the URL of the current page if tables open on top of it, instead of on a page of their own. */
export const backdropPath = (): string | undefined =>
  deployedApps().flatMap(({ tableBackdrop }) => tableBackdrop?.(location) ?? [])[0];

/** Returns the page of a table at which the player sits down. */
export const tablePath = (name: string): string =>
  backdropPath() ? `${backdropPath()}&sit=${name}` : `/table/${name}`;

/** Returns the page to which a player goes from a game's table. */
export const backPath = ({ path }: { readonly path: string }): string => backdropPath() ?? `/play/${path}`;
