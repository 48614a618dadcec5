import { deployedApps } from "../../chain/deployedApps";

/** Returns the URL of the current page if tables open on top of it, instead of on a page of their own. */
export const backdropPath = (): string | undefined =>
  deployedApps().flatMap(({ tableBackdrop }) => tableBackdrop?.(location) ?? [])[0];

/** Returns the URL path at which a player takes a seat at the given table. */
export const tablePath = (name: string): string =>
  backdropPath() ? `${backdropPath()}&sit=${name}` : `/table/${name}`;

/** Returns the URL path that a player returns to after leaving one of a game's tables. */
export const backPath = ({ path }: { readonly path: string }): string => backdropPath() ?? `/play/${path}`;
