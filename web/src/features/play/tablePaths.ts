/** Returns the address of the world's page if that is shown: a table opens over it. */
function inWorld(): string | undefined {
  const at = new URLSearchParams(location.search).get("at") ?? "0,0";
  return location.pathname === "/world" ? `/world?at=${at}` : undefined;
}

/** Returns the page of a table at which the player sits down. */
export const tablePath = (name: string): string => (inWorld() ? `${inWorld()}&sit=${name}` : `/table/${name}`);

/** Returns the page to which a player goes from a game's table. */
export const backPath = ({ path }: { readonly path: string }): string => inWorld() ?? `/play/${path}`;
