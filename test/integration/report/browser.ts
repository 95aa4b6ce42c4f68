import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'

const CHROMIUM = (process.env['PATH'] ?? '')
  .split(delimiter)
  .map((folder) => join(folder, 'chromium'))
  .find((path) => existsSync(path))

/** The used part of playwright-core, whose own types need the DOM library. Scripts are texts for the same reason. */
export interface BrowserPage {
  goto(url: string): Promise<unknown>
  evaluate<T>(script: string): Promise<T>
  screenshot(options: { readonly path: string; readonly fullPage?: boolean }): Promise<unknown>
  emulateMedia(options: { readonly media: 'print' | 'screen' }): Promise<void>
  close(): Promise<void>
  readonly keyboard: { press(key: string): Promise<void> }
  readonly mouse: { move(x: number, y: number): Promise<void> }
  on(event: 'console', listener: (message: { text(): string }) => void): void
  on(event: 'pageerror', listener: (error: Error) => void): void
  on(event: 'request', listener: (request: { url(): string }) => void): void
}

export interface Browser {
  newPage(options: {
    readonly viewport: { readonly width: number; readonly height: number }
    readonly colorScheme?: 'dark' | 'light'
    readonly deviceScaleFactor?: number
  }): Promise<BrowserPage>
  close(): Promise<void>
}

export async function openBrowser(): Promise<Browser> {
  const driver: string = 'playwright-core'
  const { chromium } = (await import(driver)) as {
    chromium: { launch(options: { executablePath: string | undefined; args: readonly string[] }): Promise<Browser> }
  }
  // Chromium's sandbox does not start as root, as in most containers.
  return await chromium.launch({
    executablePath: CHROMIUM,
    args: process.getuid?.() === 0 ? ['--no-sandbox'] : [],
  })
}
