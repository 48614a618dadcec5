/**
 * Response headers for an untrusted, content-addressed file. They stop browsers from displaying or executing the file,
 * and allow any origin to read it.
 */
export const FILE_HEADERS = {
  "content-type": "application/octet-stream",
  "content-disposition": "attachment",
  "x-content-type-options": "nosniff",
  "content-security-policy": "sandbox; default-src 'none'; frame-ancestors 'none'",
  "cache-control": "public, max-age=31536000, immutable",
  "access-control-allow-origin": "*",
} as const;

/**
 * Headers for all other responses of a file server, including errors. Any origin may read them and upload files,
 * because no route requires a login.
 */
export const FILE_SERVER_HEADERS = {
  "x-content-type-options": "nosniff",
  "content-security-policy": FILE_HEADERS["content-security-policy"],
  "cache-control": "no-store",
  "access-control-allow-origin": "*",
  "access-control-allow-methods": "GET, PUT",
  "access-control-allow-headers": "authorization, content-type, range",
} as const;
