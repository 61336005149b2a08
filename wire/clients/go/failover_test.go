// franz-go writes and reads while a leader dies. SIM names the program, if sim is not on the path.
package clients

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

// start returns the brokers of a new cluster, and a function that runs a command on it. The cluster ends with the test.
func start(t *testing.T) ([]string, func(string) string) {
	// With a short session timeout, the controller fences a dead broker after 2 s.
	server := exec.Command(cmp.Or(os.Getenv("SIM"), "sim"), "serve", "--kafka", "0",
		"--set", "broker.session.timeout.ms=2000", "--set", "broker.heartbeat.interval.ms=500")
	output, _ := server.StdoutPipe()
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { server.Process.Kill(); server.Wait() })
	var url, servers string
	fmt.Fscan(output, &url, &servers)
	return strings.Split(strings.TrimPrefix(servers, "bootstrap.servers="), ","), func(command string) string {
		response, err := http.Post(url+"ctl", "text/plain", strings.NewReader(command))
		if err != nil {
			t.Fatal(err)
		}
		defer response.Body.Close()
		body, _ := io.ReadAll(response.Body)
		if response.StatusCode != http.StatusOK {
			t.Fatalf("%s: %s", command, body)
		}
		return string(body)
	}
}

func TestFranzGoLosesNothing(t *testing.T) {
	brokers, run := start(t)
	run("kafka-topics --create --topic orders --replica-assignment 1:2:3 --config min.insync.replicas=2")
	client, err := kgo.NewClient(kgo.SeedBrokers(brokers...), kgo.ConsumerGroup("billing"), kgo.ConsumeTopics("orders"))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	for number := range 40 {
		if number == 20 {
			run("docker kill kafka1")
		}
		if err := client.ProduceSync(ctx, &kgo.Record{Topic: "orders", Value: fmt.Append(nil, number)}).FirstErr(); err != nil {
			t.Fatal(err)
		}
	}
	seen := map[string]bool{}
	for len(seen) < 40 && ctx.Err() == nil {
		client.PollFetches(ctx).EachRecord(func(record *kgo.Record) { seen[string(record.Value)] = true })
	}
	if lost := run(".lost"); len(seen) != 40 || lost != "" {
		t.Fatalf("read %d records; %s", len(seen), lost)
	}
}
