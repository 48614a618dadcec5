/**
 * The path of a site's keeper service. Its routes belong to the applications that it serves. With polls, `GET` returns
 * the keeper's `payee`, and a `POST` to `/polls` under this path submits the calldata (`data`) of a `register` or `vote`
 * call.
 */
export const KEEPER_PATH = "/keeper";
