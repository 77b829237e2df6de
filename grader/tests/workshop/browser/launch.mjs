// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Starts Chromium, whose path is the first command-line argument. The browser can connect only to 127.0.0.1.
import puppeteer from "puppeteer-core";

export const browser = await puppeteer.launch({
  executablePath: process.argv[2],
  args: [...(process.getuid() === 0 ? ["--no-sandbox"] : []), "--disable-gpu", "--no-proxy-server",
    "--disable-component-update", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"],
});
