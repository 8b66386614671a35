/**
 * The attributes of an input for another service's secret. Browsers ignore autocomplete="off" on passwords, and would
 * fill in the studio's login. The data attributes are for 1Password, LastPass and Bitwarden.
 */
export const secretInput = {
  type: 'password',
  autocomplete: 'new-password',
  'data-1p-ignore': 'true',
  'data-lpignore': 'true',
  'data-bwignore': 'true',
} as const;
