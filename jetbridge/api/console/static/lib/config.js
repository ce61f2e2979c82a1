// What the console must know before anyone has signed in.

import { get } from "./api.js";

/** @typedef {{auth_strategy: string, sso_issuer?: string}} Config */

export const config = /** @type {Promise<Config>} */ (get("/ui/config.json"));
