package geoip

import (
	"strings"

	"github.com/streamgate/streamgate/internal/model"
)

// Region returns the location of a region by its usual name: that of a large cloud, a city or its
// airport code, a country, or a part of the world. Further letters and numbers at the end do not matter:
// eu-west-1a is in eu-west, and fra2 in fra. ok is false if the name is unknown.
func Region(name string) (l model.Location, ok bool) {
	name = normal(name)
	if at, ok := countries[strings.ToUpper(strings.TrimRight(name, "-0123456789"))]; ok && regions[name] == [2]float64{} {
		return model.Location{Latitude: at[0], Longitude: at[1]}, true
	}
	for name != "" {
		if at, ok := regions[name]; ok {
			return model.Location{Latitude: at[0], Longitude: at[1]}, true
		}
		short := strings.TrimRight(name, "0123456789")
		if short == name {
			short = name[:max(0, strings.LastIndexAny(name, "-0123456789"))]
		}
		name = strings.TrimRight(short, "-")
	}
	return model.Location{}, false
}

// normal writes a region's name as regions does.
func normal(name string) string {
	return strings.NewReplacer("_", "-", " ", "-").Replace(strings.ToLower(strings.TrimSpace(name)))
}

// regions has names without the numbers that Region can leave out, unless the number decides.
var regions = map[string][2]float64{
	// Parts of the world, as several clouds name them.
	"eu": {50.1, 8.7}, "europe": {50.1, 8.7}, "eu-west": {53.3, -6.3}, "eu-central": {50.1, 8.7}, "eu-north": {59.3, 18.1}, "eu-south": {45.5, 9.2},
	"eu-east": {52.2, 21}, "us": {38.5, -92}, "us-east": {39, -77.5}, "us-west": {37.4, -121.9}, "us-central": {41.3, -95.9}, "us-south": {32.8, -96.8},
	"us-north": {41.9, -87.6}, "na": {38.5, -92}, "north-america": {38.5, -92}, "sa": {-23.5, -46.6}, "sa-east": {-23.5, -46.6}, "sa-west": {-33.4, -70.7},
	"south-america": {-23.5, -46.6}, "latam": {-23.5, -46.6}, "ap": {1.4, 103.8}, "apac": {1.4, 103.8}, "asia": {1.4, 103.8}, "ap-southeast": {1.4, 103.8},
	"ap-south": {19.1, 72.9}, "ap-northeast": {35.7, 139.7}, "ap-east": {22.3, 114.2}, "africa": {-33.9, 18.4}, "af": {-33.9, 18.4}, "af-south": {-33.9, 18.4},
	"me": {25.2, 55.3}, "middle-east": {25.2, 55.3}, "me-south": {26.1, 50.6}, "me-central": {25.2, 55.3}, "oceania": {-33.9, 151.2}, "ca-central": {45.5, -73.6},
	"ca-west": {51, -114.1}, "il-central": {32.1, 34.8}, "mx-central": {20.6, -100.4}, "cn-north": {39.9, 116.4}, "cn-northwest": {37.5, 105.2}, "cn-east": {31.2, 121.5},

	// Amazon, where the number decides.
	"us-east-2": {40, -83}, "us-west-2": {45.8, -119.7}, "eu-west-2": {51.5, -0.1}, "eu-west-3": {48.9, 2.4}, "eu-central-2": {47.4, 8.5}, "eu-south-2": {41.6, -0.9},
	"ap-south-2": {17.4, 78.5}, "ap-northeast-2": {37.6, 127}, "ap-northeast-3": {34.7, 135.5}, "ap-southeast-2": {-33.9, 151.2}, "ap-southeast-3": {-6.2, 106.8},
	"ap-southeast-4": {-37.8, 145}, "ap-southeast-5": {3.1, 101.7}, "ap-southeast-7": {13.8, 100.5}, "ap-east-2": {25, 121.5}, "us-gov-west": {45.8, -119.7}, "us-gov-east": {40, -83},

	// Google.
	"europe-west1": {50.4, 3.8}, "europe-west2": {51.5, -0.1}, "europe-west3": {50.1, 8.7}, "europe-west4": {53.4, 6.8}, "europe-west6": {47.4, 8.5}, "europe-west8": {45.5, 9.2},
	"europe-west9": {48.9, 2.4}, "europe-west10": {52.5, 13.4}, "europe-west12": {45.1, 7.7}, "europe-west": {50.4, 3.8}, "europe-north1": {60.6, 27.2}, "europe-north2": {59.3, 18.1},
	"europe-north": {60.6, 27.2}, "europe-central2": {52.2, 21}, "europe-southwest1": {40.4, -3.7}, "us-east1": {33.2, -80}, "us-east4": {39, -77.5}, "us-east5": {40, -83},
	"us-west1": {45.6, -121.2}, "us-west2": {34.1, -118.2}, "us-west3": {40.8, -111.9}, "us-west4": {36.2, -115.1}, "us-south1": {32.8, -96.8}, "asia-east1": {24.1, 120.5},
	"asia-east2": {22.3, 114.2}, "asia-northeast1": {35.7, 139.7}, "asia-northeast2": {34.7, 135.5}, "asia-northeast3": {37.6, 127}, "asia-south1": {19.1, 72.9},
	"asia-south2": {28.6, 77.2}, "asia-southeast1": {1.4, 103.8}, "asia-southeast2": {-6.2, 106.8}, "australia-southeast1": {-33.9, 151.2}, "australia-southeast2": {-37.8, 145},
	"southamerica-east1": {-23.5, -46.6}, "southamerica-west1": {-33.4, -70.7}, "northamerica-northeast1": {45.5, -73.6}, "northamerica-northeast2": {43.7, -79.4},
	"northamerica-south1": {20.6, -100.4}, "me-west1": {32.1, 34.8}, "me-central1": {25.3, 51.5}, "africa-south1": {-26.2, 28},

	// Microsoft.
	"westeurope": {52.4, 4.9}, "northeurope": {53.3, -6.3}, "uksouth": {51.5, -0.1}, "ukwest": {51.5, -3.2}, "francecentral": {48.9, 2.4}, "germanywestcentral": {50.1, 8.7},
	"switzerlandnorth": {47.4, 8.5}, "swedencentral": {60.7, 17.1}, "norwayeast": {59.9, 10.7}, "polandcentral": {52.2, 21}, "italynorth": {45.5, 9.2}, "spaincentral": {40.4, -3.7},
	"eastus": {37.4, -79.4}, "eastus2": {36.7, -78.4}, "centralus": {41.6, -93.6}, "northcentralus": {41.9, -87.6}, "southcentralus": {29.4, -98.5}, "westus": {37.8, -122.4},
	"westus2": {47.2, -119.9}, "westus3": {33.4, -112.1}, "canadacentral": {43.7, -79.4}, "canadaeast": {46.8, -71.2}, "brazilsouth": {-23.5, -46.6}, "eastasia": {22.3, 114.2},
	"southeastasia": {1.4, 103.8}, "japaneast": {35.7, 139.7}, "japanwest": {34.7, 135.5}, "koreacentral": {37.6, 127}, "centralindia": {18.5, 73.9}, "southindia": {13.1, 80.3},
	"australiaeast": {-33.9, 151.2}, "australiasoutheast": {-37.8, 145}, "uaenorth": {25.2, 55.3}, "qatarcentral": {25.3, 51.5}, "southafricanorth": {-26.2, 28},

	// Cities, and their airports.
	"amsterdam": {52.4, 4.9}, "ams": {52.4, 4.9}, "ashburn": {39, -77.5}, "iad": {39, -77.5}, "athens": {38, 23.7}, "ath": {38, 23.7}, "atlanta": {33.7, -84.4}, "atl": {33.7, -84.4},
	"auckland": {-36.8, 174.8}, "akl": {-36.8, 174.8}, "bangalore": {13, 77.6}, "blr": {13, 77.6}, "bangkok": {13.8, 100.5}, "bkk": {13.8, 100.5}, "barcelona": {41.4, 2.2}, "bcn": {41.4, 2.2},
	"beijing": {39.9, 116.4}, "pek": {39.9, 116.4}, "berlin": {52.5, 13.4}, "ber": {52.5, 13.4}, "bogota": {4.7, -74.1}, "bog": {4.7, -74.1}, "boston": {42.4, -71.1}, "bos": {42.4, -71.1},
	"brussels": {50.9, 4.4}, "bru": {50.9, 4.4}, "bucharest": {44.4, 26.1}, "otp": {44.4, 26.1}, "budapest": {47.5, 19}, "bud": {47.5, 19}, "buenos-aires": {-34.6, -58.4}, "eze": {-34.6, -58.4},
	"cape-town": {-33.9, 18.4}, "cpt": {-33.9, 18.4}, "chennai": {13.1, 80.3}, "maa": {13.1, 80.3}, "chicago": {41.9, -87.6}, "ord": {41.9, -87.6}, "copenhagen": {55.7, 12.6}, "cph": {55.7, 12.6},
	"dallas": {32.8, -96.8}, "dfw": {32.8, -96.8}, "delhi": {28.6, 77.2}, "del": {28.6, 77.2}, "denver": {39.7, -105}, "den": {39.7, -105}, "dubai": {25.2, 55.3}, "dxb": {25.2, 55.3},
	"dublin": {53.3, -6.3}, "dub": {53.3, -6.3}, "dusseldorf": {51.2, 6.8}, "dus": {51.2, 6.8}, "falkenstein": {50.5, 12.4}, "fsn": {50.5, 12.4}, "frankfurt": {50.1, 8.7}, "fra": {50.1, 8.7},
	"geneva": {46.2, 6.1}, "gva": {46.2, 6.1}, "hamburg": {53.6, 10}, "ham": {53.6, 10}, "helsinki": {60.2, 24.9}, "hel": {60.2, 24.9}, "hillsboro": {45.5, -123}, "hil": {45.5, -123},
	"hong-kong": {22.3, 114.2}, "hkg": {22.3, 114.2}, "houston": {29.8, -95.4}, "iah": {29.8, -95.4}, "istanbul": {41, 29}, "ist": {41, 29}, "jakarta": {-6.2, 106.8}, "cgk": {-6.2, 106.8},
	"johannesburg": {-26.2, 28}, "jnb": {-26.2, 28}, "kuala-lumpur": {3.1, 101.7}, "kul": {3.1, 101.7}, "kyiv": {50.5, 30.5}, "kbp": {50.5, 30.5}, "lagos": {6.5, 3.4}, "los": {6.5, 3.4},
	"lima": {-12, -77}, "lim": {-12, -77}, "lisbon": {38.7, -9.1}, "lis": {38.7, -9.1}, "london": {51.5, -0.1}, "lon": {51.5, -0.1}, "lhr": {51.5, -0.1}, "los-angeles": {34.1, -118.2},
	"lax": {34.1, -118.2}, "madrid": {40.4, -3.7}, "mad": {40.4, -3.7}, "manchester": {53.5, -2.2}, "man": {53.5, -2.2}, "manila": {14.6, 121}, "mnl": {14.6, 121}, "marseille": {43.3, 5.4},
	"mrs": {43.3, 5.4}, "melbourne": {-37.8, 145}, "mel": {-37.8, 145}, "mexico-city": {19.4, -99.1}, "mex": {19.4, -99.1}, "miami": {25.8, -80.2}, "mia": {25.8, -80.2}, "milan": {45.5, 9.2},
	"mxp": {45.5, 9.2}, "montreal": {45.5, -73.6}, "yul": {45.5, -73.6}, "moscow": {55.8, 37.6}, "mumbai": {19.1, 72.9}, "bom": {19.1, 72.9}, "munich": {48.1, 11.6}, "muc": {48.1, 11.6},
	"nairobi": {-1.3, 36.8}, "nbo": {-1.3, 36.8}, "new-york": {40.7, -74}, "nyc": {40.7, -74}, "ewr": {40.7, -74}, "jfk": {40.7, -74}, "nuremberg": {49.5, 11.1}, "nbg": {49.5, 11.1},
	"osaka": {34.7, 135.5}, "kix": {34.7, 135.5}, "oslo": {59.9, 10.7}, "osl": {59.9, 10.7}, "paris": {48.9, 2.4}, "par": {48.9, 2.4}, "cdg": {48.9, 2.4}, "perth": {-31.9, 115.9}, "per": {-31.9, 115.9},
	"phoenix": {33.4, -112.1}, "phx": {33.4, -112.1}, "prague": {50.1, 14.4}, "prg": {50.1, 14.4}, "rio-de-janeiro": {-22.9, -43.2}, "gig": {-22.9, -43.2}, "rome": {41.9, 12.5}, "fco": {41.9, 12.5},
	"san-francisco": {37.8, -122.4}, "sfo": {37.8, -122.4}, "san-jose": {37.3, -121.9}, "sjc": {37.3, -121.9}, "santiago": {-33.4, -70.7}, "scl": {-33.4, -70.7}, "sao-paulo": {-23.5, -46.6},
	"gru": {-23.5, -46.6}, "seattle": {47.6, -122.3}, "sea": {47.6, -122.3}, "seoul": {37.6, 127}, "icn": {37.6, 127}, "shanghai": {31.2, 121.5}, "pvg": {31.2, 121.5}, "singapore": {1.4, 103.8},
	"sin": {1.4, 103.8}, "sgp": {1.4, 103.8}, "sofia": {42.7, 23.3}, "sof": {42.7, 23.3}, "stockholm": {59.3, 18.1}, "arn": {59.3, 18.1}, "sto": {59.3, 18.1}, "sydney": {-33.9, 151.2},
	"syd": {-33.9, 151.2}, "taipei": {25, 121.5}, "tpe": {25, 121.5}, "tallinn": {59.4, 24.8}, "tll": {59.4, 24.8}, "tel-aviv": {32.1, 34.8}, "tlv": {32.1, 34.8}, "tokyo": {35.7, 139.7},
	"tyo": {35.7, 139.7}, "nrt": {35.7, 139.7}, "hnd": {35.7, 139.7}, "toronto": {43.7, -79.4}, "tor": {43.7, -79.4}, "yyz": {43.7, -79.4}, "vancouver": {49.3, -123.1}, "yvr": {49.3, -123.1},
	"vienna": {48.2, 16.4}, "vie": {48.2, 16.4}, "vilnius": {54.7, 25.3}, "vno": {54.7, 25.3}, "warsaw": {52.2, 21}, "waw": {52.2, 21}, "zurich": {47.4, 8.5}, "zrh": {47.4, 8.5},
}
