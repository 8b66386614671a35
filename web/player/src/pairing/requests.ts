// The requests by which a phone opens a video on another screen.
import type { Api } from '../api/api';

/** A device as the other one learns of it. */
export interface Device {
  agent: string;
  country?: string;
  same_network: boolean;
}

/** The code that a screen shows. Only the browser that asked for it has device_code. */
export interface Code {
  device_code: string;
  user_code: string;
  verification_uri: string;
  expires_in: number;
}

/** What the screen learns while it waits. */
export interface PairingStatus {
  state: 'waiting' | 'typed' | 'approved' | 'declined';
  version: number;
  phone?: Device;
  token?: string;
}

/** What a phone learns about the screen whose code was typed. */
export interface PairingRequest {
  video: string;
  site: string;
  screen: Device;
  expires_at: string;
}

const path = '/v1/auth/device';
const newsWithin = 30_000; // ms: the edge answers after 20 s if there is no news

export const begin = (api: Api, video: string): Promise<Code> => api.call('POST', path + api.about, { video });

/** Waits for a version above `after`, but not for long: the caller asks again. */
export const awaitNews = (api: Api, { device_code }: Code, after: number): Promise<PairingStatus> => api.call('POST', `${path}/token${api.about}`, { device_code, after }, newsWithin);

export const type = (api: Api, user_code: string): Promise<PairingRequest> => api.call('POST', `${path}/typed`, { user_code });

export const message = (api: Api, user_code: string, address: string, chain_id: number): Promise<{ message: string }> => api.call('POST', `${path}/nonce`, { user_code, address, chain_id });

export const approve = (api: Api, user_code: string, message: string, signature: string): Promise<{ token: string; expires_at: string }> =>
  api.call('POST', `${path}/approve`, { user_code, message, signature });

export const decline = (api: Api, user_code: string): Promise<void> => api.call('POST', `${path}/decline`, { user_code });
