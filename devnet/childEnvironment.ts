/** Matches the names of variables that hold a secret, lead to one, or are URLs that may contain one. */
const SECRET_NAME = /(^|_)(KEY|KEYSTORE|MNEMONIC|PASSWORD|SECRET|TOKEN|RPC|DATABASE_URL)(_|$)/i;

/**
 * Returns the environment for a child process, without the user's secrets. A local network's programs get their keys and
 * URLs from their configuration files, which an inherited `DATABASE_URL` or password file would even override.
 * @param own The variables that the child needs. They may be secrets.
 */
export function childEnvironment(own: NodeJS.ProcessEnv = {}, inherited = process.env): NodeJS.ProcessEnv {
  const harmless = Object.entries(inherited).filter(([name]) => !SECRET_NAME.test(name));
  return { ...Object.fromEntries(harmless), ...own };
}
