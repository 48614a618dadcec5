import * as z from "zod";

export const LOOPBACK = "127.0.0.1";
/** The default of `web.port`, from which the other default ports are counted. */
export const WEB_PORT = 7_480;

const PORT = "expected a port from 1 to 65535";
export const portNumber = z.int(PORT).min(1, PORT).max(65_535, PORT);

/** Schema of a server's `port`. Its default follows from the declaration's `portOffset`. */
export const portSetting = portNumber.optional().describe("Port to listen on. Its default is counted from `web.port`.");
export const hostSetting = z.string().min(1).default(LOOPBACK).describe("IP address to listen on.");
export const label = z.string().min(1).max(40);
export const postgresSetting = z.string().min(1).optional();
